package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim"
)

// objects names everything that exists in a simulated cloud.
func objects(state awssim.State) ([]string, error) {
	text, err := json.Marshal(state)
	if err != nil {
		return nil, err
	}
	var lists map[string]json.RawMessage
	if err := json.Unmarshal(text, &lists); err != nil {
		return nil, err
	}
	var out []string
	for _, kind := range slices.Sorted(maps.Keys(lists)) {
		var list []struct {
			Type, Name, TableName, ID, ApiID, ARN string
			CreatedAt, GoneAt                     time.Time
		}
		if err := json.Unmarshal(lists[kind], &list); err != nil {
			continue // not a list of objects
		}
		for _, o := range list {
			if o.Type == "AWS::SNS::Subscription" && !o.GoneAt.IsZero() {
				continue // SNS deletes it some time after its topic
			}
			if o.Type == "AWS::CloudFormation::Stack" && !o.GoneAt.IsZero() {
				continue // A destroy does not wait for the delete of its asset list.
			}
			if strings.HasSuffix(o.Type, "Snapshot") {
				continue // it is meant to outlive its database
			}
			isGone := !o.GoneAt.IsZero() && !o.GoneAt.After(time.Now())
			if !o.CreatedAt.IsZero() && !isGone {
				out = append(out, fmt.Sprintf("%s %s%s%s", cmp.Or(o.Type, kind), cmp.Or(o.Name, o.TableName), o.ID, o.ApiID))
			}
		}
	}
	return out, nil
}
