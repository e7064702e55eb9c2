package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	// sendDir is the folder of a run on AWS that its user can send to the project. Stores, their keys and the commands'
	// logs stay outside it.
	sendDir        = "send-back"
	reportName     = "report.txt"
	exampleAccount = "111122223333"
)

var (
	signedURL = regexp.MustCompile(`(?i)https?://[^\s"]*(Signature|X-Amz-Credential|X-Amz-Security-Token)=[^\s"\\]*`)
	// iamID matches access key IDs, and the unique IDs of users, roles and policies, all of which encode the account ID.
	iamID = regexp.MustCompile(`(AKIA|ASIA|AIDA|AROA|ANPA)[A-Z0-9]{12,}`)
	// anyAccount matches an account ID in an ARN or a scope, in case the credentials belong to an unexpected account.
	anyAccount = regexp.MustCompile(`([:@ ])[0-9]{12}([:/])`)
)

// writeFolderToSend copies the report and every stack's trace into sendDir, without the account's identity.
func (o options) writeFolderToSend(dir, report string, results []*result) error {
	folder := filepath.Join(dir, sendDir)
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	write := func(name, text string) error {
		return os.WriteFile(filepath.Join(folder, name), []byte(o.account.anonymize(text)), 0o600)
	}
	// The full path could contain the user's name.
	if err := write(reportName, strings.ReplaceAll(report, dir, filepath.Base(dir))); err != nil {
		return err
	}
	for _, r := range results {
		trace, err := os.ReadFile(filepath.Join(r.dir, traceName))
		if errors.Is(err, fs.ErrNotExist) { // No command ran for this stack.
			continue
		}
		if err != nil {
			return err
		}
		if err := write(filepath.Base(r.dir)+"."+traceName, string(trace)); err != nil {
			return err
		}
	}
	o.out.Printf("\nThe report and the traces are in %s, with the account ID replaced.", folder)
	o.out.Println("A trace can show the account's other resources, so read the files before you send that folder.")
	o.out.Printf("Do not send the rest of %s, but keep it until no test resource remains.", dir)
	return nil
}

func (a *account) anonymize(text string) string {
	text = signedURL.ReplaceAllString(text, "(hidden)")
	text = iamID.ReplaceAllString(text, "(hidden)")
	text = anyAccount.ReplaceAllString(text, "${1}"+exampleAccount+"${2}")
	return strings.ReplaceAll(text, a.id, exampleAccount)
}
