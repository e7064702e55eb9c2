// Package cloudcontrol provides every registry type that AWS Cloud Control can manage.
//
// [Schema] derives a type's schema from the registry, and [Provider] manages its resources. The logic is the same for all types.
// What the registry omits or gets wrong belongs in the tables of quirks.go and data.go.
package cloudcontrol
