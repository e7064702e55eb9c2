// Package fs provides Std::FS::File and Std::FS::Zip on the local disk.
//
// It never overwrites, follows or removes what others put at a path. A create links a finished, synced file to a free path.
// An update or delete checks the file again right before the change, and stops if it differs.
//
// Start with the providers in file.go and zip.go. Both describe a file as a spec, which change.go puts on the disk through temp.go
// and folder.go.
package fs

import (
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Types of this package.
const (
	FileType = "Std::FS::File"
	ZipType  = "Std::FS::Zip"
)

// Content must fit in a record of 1 MiB, and a Source must be copied within one call's deadline.
const (
	MaxContent = 256 << 10 // bytes of Content
	MaxSource  = 256 << 20 // bytes behind Source, all files of a folder together
	MaxEntries = 50_000    // files in an archive
)

// DefaultMode is what a file gets when the template sets no Mode.
const DefaultMode = "0644"

// Names of params and outputs.
const (
	paramPath         = "Path"
	paramContent      = "Content"
	paramSource       = "Source"
	paramSourceSha256 = "SourceSha256"
	paramMode         = "Mode"
	outputSha256      = "Sha256"
	outputSize        = "Size"
	keyMachine        = "Machine"
)

// Providers returns the provider of each type, for paths on the machine with this ID.
func Providers(machine string) []resource.Provider {
	d := &disk{machine: machine}
	return []resource.Provider{&fileProvider{disk: d}, &zipProvider{disk: d}}
}

// Schemas returns the schema of each type.
func Schemas() []*resource.Schema { return []*resource.Schema{fileSchema, zipSchema} }

var fileSchema = local(resource.Schema{
	Type: FileType,
	Doc:  "A file on this machine, with content from the template or from another file.",
	Params: []resource.Field{
		pathField("Path of the file. Missing parent folders are created, and never removed."),
		{
			Name: paramContent, Type: resource.TString, Mode: resource.Mutable, Max: new(int64(MaxContent)),
			Doc: "The file's text, at most 256 KiB. Set either Content or Source.",
		},
		{
			Name: paramSource, Type: resource.TString, Mode: resource.Mutable, WriteOnly: true, LocalPath: true,
			Doc: "A file whose bytes are copied, at most 256 MiB. Set either Content or Source.",
		},
		sourceSha256Field("the file that Source names"),
		{
			Name: paramMode, Type: resource.TString, Mode: resource.Mutable, Default: value.Of(DefaultMode),
			Pattern: `0?[4-7][0-7][0-7]`,
			Doc: "Permissions as three octal digits, a leading 0 allowed. The owner must be able to read. Without it, secret " +
				"Content is written with 0600.",
		},
	},
	Derived: map[string][]string{
		paramSourceSha256: {paramContent, paramSource},
		outputSha256:      {paramContent, paramSource},
		outputSize:        {paramContent, paramSource},
	},
})

var zipSchema = local(resource.Schema{
	Type: ZipType,
	Doc:  "A zip archive of a file or folder on this machine. It is packed again only if its files change.",
	Params: []resource.Field{
		pathField("Path of the archive, outside Source. Missing parent folders are created, and never removed."),
		{
			Name: paramSource, Type: resource.TString, Mode: resource.Mutable, Required: true, WriteOnly: true, LocalPath: true,
			Doc: "The file or folder to pack. Empty folders are left out; symbolic links are refused.",
		},
		sourceSha256Field("the archive of Source"),
	},
	Derived: map[string][]string{
		paramSourceSha256: {paramSource},
		outputSha256:      {paramSource},
		outputSize:        {paramSource},
	},
})

// local fills in what both types have in common.
func local(s resource.Schema) *resource.Schema {
	s.Local = true
	s.Identity = resource.Named
	s.Space = resource.PerMachine
	s.Key = []string{keyMachine, paramPath}
	s.Ref = paramPath
	content := []value.Path{paramContent, paramSource, paramSourceSha256}
	s.Outputs = []resource.Output{
		{Name: paramPath, Doc: "The absolute path."},
		{Name: outputSha256, Doc: "The SHA-256 of the bytes, in base64.", Follows: content},
		{Name: outputSize, Doc: "The size in bytes.", Follows: content},
	}
	// A sync can be slow on a busy disk. Taking the lock of a dead local process does not wait for this deadline.
	s.Deadlines = resource.Deadlines{Call: time.Minute, Settle: 5 * time.Second, Delete: 5 * time.Second}
	return &s
}

func pathField(doc string) resource.Field {
	return resource.Field{
		Name: paramPath, Type: resource.TString, Mode: resource.KeyParam, Required: true, LocalPath: true, Doc: doc,
	}
}

func sourceSha256Field(of string) resource.Field {
	return resource.Field{
		Name: paramSourceSha256, Type: resource.TString, Mode: resource.Mutable,
		Doc: "The SHA-256 of " + of + ", in base64. Computed; a template cannot set it.",
	}
}
