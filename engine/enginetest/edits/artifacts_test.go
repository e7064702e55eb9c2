//go:build long

package edits

import (
	"archive/zip"
	"bytes"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"reclaim/providers/awssim"
)

// artifacts names what a team's build has put beside its templates: a bucket, a folder with the same files, and a secret.
const artifacts = "artifacts"

// builds are the archives, folders, definitions and bodies that the catalog and the hand changes name.
var builds = []string{"one", "two", "hotfix"}

// provideArtifacts makes them when a story first needs them, since most stories do not.
func (w *world) provideArtifacts() {
	if w.objectVersions != nil {
		return
	}
	w.objectVersions = map[string]string{}
	check(w.cloud.Do(awssim.Action{Op: "CreateSecret", Params: map[string]any{"Name": artifacts, "SecretString": w.secretValue()}}))
	check(w.cloud.Do(awssim.Action{Op: "CreateBucket", Params: map[string]any{
		"Bucket": artifacts,
		"Body":   "<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>",
	}}))
	w.put("?versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>")
	for _, build := range builds {
		source := "print('" + build + "')"
		check(os.MkdirAll(filepath.Join(w.dir, artifacts, build), 0o700))
		w.write(filepath.Join(artifacts, build, "index.py"), source)
		for ending, content := range map[string]string{".zip": archiveOf(source), ".asl.json": definition(build), ".api.json": apiBody(build)} {
			w.write(filepath.Join(artifacts, build+ending), content)
			w.put("/"+build+ending, content)
			w.put("/copy-of-"+build+ending, content)
			w.objectVersions["version-of-"+build+ending] = w.put("/latest"+ending, content)
		}
	}
}

// put writes to the bucket, and returns the ID of the object's version. An Action could not carry the bytes of an archive.
func (w *world) put(path, content string) (version string) {
	request := must(http.NewRequest(http.MethodPut, os.Getenv("AWS_ENDPOINT_URL")+"/"+artifacts+path, strings.NewReader(content)))
	request.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=build/20000101/eu-west-1/s3/aws4_request, SignedHeaders=host, Signature=0")
	response, err := w.cloud.RoundTrip(request)
	if err != nil {
		fail("the build failed", "%s: %v", path, err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		fail("the build failed", "%s: %s", path, must(io.ReadAll(response.Body)))
	}
	return response.Header.Get("X-Amz-Version-Id")
}

// withVersionIDs puts the IDs that this cloud has given in place of the catalog's names, such as version-of-one.zip.
func (w *world) withVersionIDs(text string) string {
	for name, id := range w.objectVersions {
		text = strings.ReplaceAll(text, name, id)
	}
	return text
}

// withVersionNames undoes withVersionIDs, so that two clouds can be compared.
func (w *world) withVersionNames(text string) string {
	for name, id := range w.objectVersions {
		text = strings.ReplaceAll(text, id, name)
	}
	return text
}

func archiveOf(source string) string {
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	file := must(archive.CreateHeader(&zip.FileHeader{Name: "index.py", Method: zip.Store}))
	must(io.WriteString(file, source))
	check(archive.Close())
	return content.String()
}

// definition returns a state machine's definition with a place for the substitution Word.
func definition(build string) string {
	return `{"Comment": "` + build + ` ${Word}", "StartAt": "A", "States": {"A": {"Type": "Succeed"}}}`
}

func apiBody(build string) string { return `{"openapi": "3.0.1", "paths": {"/` + build + `": {}}}` }
