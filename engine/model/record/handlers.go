package record

import (
	"slices"

	"reclaim/engine/model/resource"
)

// HandlersOf returns the ServiceToken of each custom resource among a stack's records, sorted. If a record has only the
// token's hash, the physical IDs of its dependencies stand in for the token.
func HandlersOf(records []Record) (tokens []string) {
	for i := range records {
		custom := &records[i]
		if !resource.IsCustom(custom.Type) {
			continue
		}
		for _, params := range custom.AllParams() {
			tokens = append(tokens, params.Text(resource.ServiceToken))
			if params[resource.ServiceToken].Sensitive() {
				tokens = append(tokens, dependenciesOf(custom, records)...)
			}
		}
	}
	slices.Sort(tokens)
	return slices.DeleteFunc(slices.Compact(tokens), func(token string) bool { return token == "" })
}

func dependenciesOf(r *Record, records []Record) (physicalIDs []string) {
	for i := range records {
		if slices.Contains(r.DependsOn, records[i].Ref()) {
			physicalIDs = append(physicalIDs, records[i].Physical)
		}
	}
	return physicalIDs
}

// HandlersIn returns the handlers that a stack's runs have stored.
func HandlersIn(runs []Run) (tokens []string) {
	for i := range runs {
		tokens = append(tokens, runs[i].Handlers...)
	}
	return tokens
}
