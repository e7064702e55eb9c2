package e2e

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// packages STAGE FILE... stands in for "serverless package". It zips the files, and fills in the script's state.json,
// which is a copy of the one in $SERVERLESS. $SECRET is what the framework has decrypted. Each call is a moment later.
func packages(ts *testscript.TestScript, _ bool, args []string) {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for _, name := range args[1:] {
		entry, err := w.Create(name)
		ts.Check(err)
		_, err = entry.Write([]byte(ts.ReadFile(name)))
		ts.Check(err)
	}
	ts.Check(w.Close())

	last, err := strconv.Atoi(cmp.Or(ts.Getenv("PACKAGED_AT"), "1800000000000"))
	ts.Check(err)
	ts.Setenv("PACKAGED_AT", strconv.Itoa(last+1))
	sum := sha256.Sum256(archive.Bytes())
	version := sha256.Sum256(fmt.Append(nil, sum, ts.Getenv("SECRET")))
	state := strings.NewReplacer(
		"%STAGE%", args[0],
		"%TIME%", ts.Getenv("PACKAGED_AT"),
		"%SECRET%", ts.Getenv("SECRET"),
		"%SHA256%", base64.StdEncoding.EncodeToString(sum[:]),
		"%VERSION%", fmt.Sprintf("%X", version[:20]),
	).Replace(ts.ReadFile("state.json"))

	ts.Check(os.MkdirAll(ts.MkAbs(".serverless"), 0o755))
	ts.Check(os.WriteFile(ts.MkAbs(".serverless/kiosk.zip"), archive.Bytes(), 0o644))
	ts.Check(os.WriteFile(ts.MkAbs(".serverless/serverless-state.json"), []byte(state), 0o644))
}
