package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"reclaim/engine/input/template"
)

// stored is a value for the SSM parameter that a template expects in its account.
func stored(p template.Parameter) string {
	if p.Name == "BootstrapVersion" {
		return "30"
	}
	_, inner, _ := strings.Cut(strings.TrimSuffix(p.Type, ">"), "<")
	text, _ := plausible(&template.Parameter{Name: p.Name, Type: inner, Line: p.Line})
	return text
}

// ssm calls Parameter Store.
func (p *place) ssm(ctx context.Context, operation string, members map[string]any) error {
	body, err := json.Marshal(members)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, p.url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/x-amz-json-1.1")
	req.Header.Set("X-Amz-Target", "AmazonSSM."+operation)
	return p.send(req, "ssm")
}

func (p *place) createBucket(ctx context.Context, name string) error {
	body := "<CreateBucketConfiguration><LocationConstraint>" + region + "</LocationConstraint></CreateBucketConfiguration>"
	req, err := http.NewRequestWithContext(ctx, http.MethodPut, p.url+"/"+name, strings.NewReader(body))
	if err != nil {
		return err
	}
	return p.send(req, "s3")
}

// send needs no real signature: emulators only read the account from it.
func (p *place) send(req *http.Request, service string) error {
	req.Header.Set("Authorization",
		"AWS4-HMAC-SHA256 Credential="+p.key+"/20260101/"+region+"/"+service+"/aws4_request, SignedHeaders=host, Signature=0")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("prepare %s: %s", service, resp.Status)
	}
	return nil
}
