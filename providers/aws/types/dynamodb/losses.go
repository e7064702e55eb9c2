package dynamodb

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/lossy"
	"reclaim/providers/aws/wire"
)

// losses leaves out indexes, which can be rebuilt from the items, and streams, which stay readable until their records expire.
var losses = []resource.Loss{lossy.TimeToLive, lossy.RestorePoints}

// retypedKeys names the attributes that get another type and are in the key of the table or of a local index.
func retypedKeys(have, want value.Map) (paths []value.Path) {
	for _, name := range retyped(have, want, keyAttributes(have, nil)) {
		paths = append(paths, value.Path(attributes).Item("AttributeName", name).Child("AttributeType"))
	}
	return paths
}

// retyped names the attributes among keys that get another type.
func retyped(have, want, keys value.Map) (names []string) {
	live := wire.Index(have[attributes], "AttributeName")
	for _, d := range want[attributes].Items() {
		name := wire.Name(d.Get("AttributeName"))
		from := wire.Name(live[name].Get("AttributeType"))
		to := wire.Name(d.Get("AttributeType"))
		bothKnown := from != "" && to != ""
		if keys[name].IsSet() && bothKnown && from != to {
			names = append(names, wire.Shown(d.Get("AttributeName")))
		}
	}
	return names
}
