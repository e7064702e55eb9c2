package registry

import (
	"archive/zip"
	"io"
	"slices"
	"strings"
)

// Schema returns the schema that Parse reads a type from, or nil if the registry had none of that name.
func Schema(name string) []byte {
	at, ok := slices.BinarySearchFunc(entries(), name, func(f *zip.File, name string) int { return strings.Compare(f.Name, name) })
	if !ok {
		return nil
	}
	r, err := entries()[at].Open()
	if err != nil {
		panic("registry: " + name + ": " + err.Error()) // it is part of the program
	}
	defer r.Close()
	schema, err := io.ReadAll(r)
	if err != nil {
		panic("registry: " + name + ": " + err.Error())
	}
	return schema
}
