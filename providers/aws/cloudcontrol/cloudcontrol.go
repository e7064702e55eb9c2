// Package cloudcontrol provides every registry type that AWS Cloud Control can manage.
//
// [Schema] derives a type's schema from the registry, and [Provider] manages its resources. The logic is the same for all types.
// What the registry omits or gets wrong belongs in the tables of quirks.go and data.go.
// The package never sends a create or a delete twice by itself, and never reads other people's secrets while it searches.
//
// Start with provider.go for reads and creates. An update is a JSON Patch (patch.go), except for the few edits of update_direct.go.
// request.go follows a request to its end.
package cloudcontrol
