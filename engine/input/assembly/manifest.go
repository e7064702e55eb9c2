package assembly

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"

	"reclaim/engine/input/asset"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// These are the parts of the CDK's file formats that Reclaim reads. Unknown fields are ignored.

const manifestName = "manifest.json"

// maxFileSize limits the JSON files of an app and its assembly. It is generous because a manifest may have a stack trace for
// every construct.
const maxFileSize = 256 << 20

const (
	stackArtifact    = "aws:cloudformation:stack"
	assetsArtifact   = "cdk:asset-manifest"
	assemblyArtifact = "cdk:cloud-assembly"
)

type manifest struct {
	Version   string
	Artifacts map[string]artifact
	Missing   []Lookup
}

// artifactOrder returns the IDs of a manifest's artifacts in the order of the file.
func artifactOrder(file string) ([]string, error) {
	var m struct{ Artifacts memberNames }
	err := readJSON(file, &m)
	return m.Artifacts, err
}

// memberNames are the names in a JSON object, in their order.
type memberNames []string

// UnmarshalJSON reads an object, and discards its values.
func (names *memberNames) UnmarshalJSON(text []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	_, err := decoder.Token() // the opening brace
	if err != nil {
		return err
	}
	for decoder.More() {
		name, err := decoder.Token()
		if err != nil {
			return err
		}
		err = decoder.Decode(new(json.RawMessage))
		if err != nil {
			return err
		}
		*names = append(*names, fmt.Sprint(name))
	}
	return nil
}

type artifact struct {
	Type, Environment, DisplayName string
	Dependencies                   []string
	Metadata                       metadata
	AdditionalMetadataFile         string
	Properties                     struct {
		TemplateFile, StackName string
		Parameters, Tags        map[string]string
		TerminationProtection   bool
		LookupRole              struct{ Arn string }
		NotificationArns        []string
		File                    string // of an asset manifest
		DirectoryName           string // of a stage
	}
}

// metadata has the annotations of each construct, by its path.
type metadata map[string][]struct {
	Type string
	Data any
}

type assetManifest struct{ Files, DockerImages map[string]assetEntry }

// followAllLinks is the default for an asset's symlinks. The only other value refuses the links that leave the asset.
const followAllLinks = "FOLLOW_ALL"

type assetEntry struct {
	DisplayName string
	Source      struct {
		asset.Image
		Path, Packaging, Directory string
		Symlinks                   string // see followAllLinks
	}
	Destinations map[string]struct {
		BucketName, ObjectKey, RepositoryName, ImageTag string
		Region, AssumeRoleArn, AssumeRoleExternalID     string
	}
}

func readJSON(path string, into any) error {
	text, err := fileutil.ReadAtMost(path, maxFileSize)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, into); err != nil {
		return words.NotJSONFile.With(path, err)
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
