package plan

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Verb of a plan.
type Verb string

const (
	VerbDeploy  Verb = "deploy"
	VerbDestroy Verb = "destroy"
	// VerbRollback returns to an earlier deploy, or only removes what one execution made (S24).
	VerbRollback Verb = "rollback"
)

// Plan is immutable. Fingerprint is its name.
type Plan struct {
	Schema        int            `json:"schema"` // of this format
	Fingerprint   string         `json:"fingerprint"`
	Stack         record.StackID `json:"stack"`
	StoreID       string         `json:"storeId"`
	Verb          Verb           `json:"verb"`
	RolledBackRun string         `json:"of,omitempty"` // of a rollback: the execution
	// Undone are all runs that a rollback undoes by returning to the deploy Basis.AsOf.
	Undone []string `json:"undone,omitempty"`
	// LeavesUpdates is set for a rollback that only removes, if one that returns to the earlier deploy would undo more.
	LeavesUpdates bool `json:"leavesUpdates,omitempty"`
	// Only limits a removal to these generations. Empty means the whole stack.
	Only     []record.Ref `json:"only,omitempty"`
	MadeAt   time.Time    `json:"madeAt"`
	Template TemplateRef  `json:"template,omitzero"`
	Items    []Item       `json:"items"` // in dependency order: what others wait for comes first (destroy: last)
	Outputs  []Output     `json:"outputs,omitempty"`
	// Notes are warnings that belong to no item, such as a lock or unusable records.
	Notes []string `json:"notes,omitempty"`
	// Basis has the lookup answers that the deploy will use, even if they have changed since.
	Basis record.Basis `json:"basis,omitzero"`
	// Selected limits a deploy to these resources and their dependencies. Items still has all.
	Selected []string `json:"selected,omitempty"`
	// Moves are carried out before any other change. The items are made as if they were done.
	Moves []record.Move `json:"moves,omitempty"`
	// NothingElseMoved is set if the user has said so. Then no item looks moved.
	NothingElseMoved bool `json:"nothingElseMoved,omitempty"`
	// Locked says that a run had the stack's lock while this process made the plan.
	Locked bool `json:"-"`
}

// FormatVersion is Plan.Schema of this program. Version 3 only adds members, such as the order of deletes, which a release that
// reads oldestFormat would pass over.
const FormatVersion = 3

// oldestFormat is the first version that was released.
const oldestFormat = 2

// TemplateRef names the template a plan was made from.
type TemplateRef struct {
	Path       string    `json:"path"` // absolute
	SHA256     string    `json:"sha256"`
	Parameters value.Map `json:"parameters,omitempty"` // sealed
	// Given are the parameters as the command line gave them, Listed those of reclaim.yaml that it did not override:
	// NAME=VALUE, file://PATH with an absolute path, or NAME=… for a secret.
	Given  []string `json:"given,omitempty"`
	Listed []string `json:"listed,omitempty"`
	// Kept names the parameters that have the last deploy's value, and Reset those that go back to their defaults.
	Kept  []string `json:"kept,omitempty"`
	Reset []string `json:"reset,omitempty"`
	// Origins says where the value of each parameter came from.
	Origins map[string]Origin `json:"origins,omitempty"`
	// Tags are the values of --tags.
	Tags []string `json:"tags,omitempty"`
	// ConfigEnv is the environment of samconfig.toml that was used, or "".
	ConfigEnv string `json:"configEnv,omitempty"`
	// App is nil unless the template is of a CDK app.
	App *AppRef `json:"app,omitempty"`
	// Displaces is the stack's previous template, if only an equal file name ties this one to the stack.
	Displaces string `json:"displaces,omitempty"`
	// Sources is the digest of nested templates, included files, local code and stack tags.
	Sources string `json:"sources,omitempty"`
	// Assets has the hashes of the CDK assets that were still to upload, by destination.
	Assets map[string]string `json:"assets,omitempty"`
	// Expansions are the encrypted results of macros.
	Expansions map[string][]byte `json:"expansions,omitempty"`
}

// Output is one stack output.
type Output = record.Output

// HasTemplate reports whether the plan leads to a template's resources and outputs. Other plans only remove.
func (p *Plan) HasTemplate() bool { return p.Verb == VerbDeploy || p.Basis.AsOf != "" }

// UseFiles turns the plan of a stored source into a pattern for planning its template's files as they are now.
func (p *Plan) UseFiles() {
	p.Verb = VerbDeploy
	p.Basis.AsOf = ""
}

// Limits returns the IDs that the plan is limited to, or nil for the whole stack.
func (p *Plan) Limits() []string {
	var out []string
	for _, r := range p.Only {
		if !slices.Contains(out, r.ID) {
			out = append(out, r.ID)
		}
	}
	return out
}

// Item returns the item of an ID and generation (0: the current one, i.e. the highest).
func (p *Plan) Item(id string, gen int) *Item {
	var found *Item
	for i := range p.Items {
		it := &p.Items[i]
		if it.ID == id && (it.Gen == gen || gen == 0 && (found == nil || it.Gen > found.Gen)) {
			found = it
		}
	}
	return found
}

// Finder returns an indexed version of Item, for many lookups.
func (p *Plan) Finder() func(id string, gen int) *Item {
	type key struct {
		id  string
		gen int
	}
	at := make(map[key]*Item, 2*len(p.Items))
	for i := range p.Items {
		it := &p.Items[i]
		at[key{it.ID, it.Gen}] = it
		if top := at[key{it.ID, 0}]; top == nil || it.Gen > top.Gen {
			at[key{it.ID, 0}] = it
		}
	}
	return func(id string, gen int) *Item { return at[key{id, gen}] }
}

// Counts returns how many items have each action.
func (p *Plan) Counts() map[action.Kind]int {
	c := map[action.Kind]int{}
	for i := range p.Items {
		c[p.Items[i].Action]++
	}
	return c
}

func (p *Plan) Note(f words.Fact) { p.Notes = append(p.Notes, f.String()) }

// Secrets returns the entries of Given or Listed that a deploy needs again, since plans store no secrets: secrets, and files that may have
// them.
func (p *Plan) Secrets(entries []string) []string {
	lacks := func(name string) bool {
		return p.Template.Parameters[name].HasSensitive() && p.Basis.Encrypted[name] == nil
	}
	if !slices.ContainsFunc(p.Template.Parameters.Keys(), lacks) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(entries), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		needed := strings.HasPrefix(entry, "file://") || (command.IsSecret(entry) && p.Basis.Encrypted[name] == nil)
		return !needed
	})
}

// CountBlocked is how many resources are blocked. Two versions of one count once.
func (p *Plan) CountBlocked() int {
	ids := map[string]bool{}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == action.Blocked {
			ids[it.ID] = true
		}
	}
	return len(ids)
}

// Refusals are the codes of plans that are refused to protect other stacks.
var Refusals = []words.Code{words.ExportTaken, words.ExportInUse, words.ExportMoves, words.StackImported, words.ImportStale,
	words.PlanIsAPreview, words.ImportReshapes, words.StackProtected, words.MacroNotPlanned, words.AssetStale, words.ImportFirst,
	words.ImportDiffers, words.ImportExportUsed, words.ImportNameTaken, words.ImportNotFound, words.ImportOutput, words.ImportOwned,
	words.ImportProtected, words.ImportUnmatched, words.ImportUnstable,
	words.MoveInterrupted, words.MoveOccupied, words.MoveStale, words.MoveStillUsed, words.MoveStillWanted, words.MoveUnfinished}

// DefaultParallel is the default number of resources to work on at once.
const DefaultParallel = schedule.DefaultParallel

// AppendOutputs appends a template's outputs, sealed. They go into the store, which keeps no parts of an unknown text.
func AppendOutputs(out []Output, outputs []template.ResolvedOutput, sealer value.Sealer) []Output {
	for _, o := range outputs {
		out = append(out, Output{Name: o.Name, Value: sealer.Seal(o.Value.WithoutParts()), Description: o.Description, Export: o.Export})
	}
	return out
}

// ProposesNames reports whether the plan shows generated names that only a deploy of this very plan uses.
func (p *Plan) ProposesNames() bool {
	return p.Any(func(it *Item) bool {
		return it.Name != "" && (it.Action == action.Replace || it.Action == action.Create && it.Status == "")
	})
}
