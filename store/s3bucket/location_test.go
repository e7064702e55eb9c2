package s3bucket

import (
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	got, err := Parse("s3://acme/a/b/?region=eu-west-1&profile=tools&owner=123456789012&endpoint=http://127.0.0.1:9")
	if want := (Location{"acme", "a/b", "eu-west-1", "tools", "123456789012", "http://127.0.0.1:9"}); err != nil || got != want {
		t.Errorf("got %+v, %v", got, err)
	}
	for _, bad := range []string{"s3://", "s3://Acme", "s3://acme/../x", "s3://acme/a//b", "s3://acme/*",
		"s3://acme/${x}", "s3://acme?regoin=x",
		"s3://acme?owner=1", "s3://acme?endpoint=host", "s3://me:hunter2@acme", "s3://acme?endpoint=http://me:hunter2@host"} {
		if _, err := Parse(bad); err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", bad, err)
		}
	}
}
