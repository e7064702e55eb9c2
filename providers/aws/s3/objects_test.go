package s3_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/s3"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T) (*s3.Client, *awssim.Server) {
	b := providertest.Sim(t)
	c := s3.Open(b.Session)
	must(t, c.CreateBucket(t.Context(), "files"))
	must(t, c.CreateBucket(t.Context(), "files"))
	return c, b.Sim
}

func TestAnObjectIsWrittenFoundAndDeleted(t *testing.T) {
	c, _ := open(t)
	ctx, key := t.Context(), "a b/c|d+e"
	must(t, c.Put(ctx, "files", key, strings.NewReader("one"), nil))
	if size, ok, err := c.Size(ctx, "files", key); size != 3 || !ok || err != nil {
		t.Errorf("size %d, %v, %v", size, ok, err)
	}
	if _, ok, _ := c.Size(ctx, "files", "a b/c"); ok {
		t.Error("a prefix counts as the object")
	}
	must(t, c.Delete(ctx, "files", key))
	if _, err := c.Get(ctx, "files", key, ""); !resource.Is(err, resource.NotFound) {
		t.Errorf("after the delete: %v", err)
	}
}

func TestAPresignedURLExpires(t *testing.T) {
	c, sim := open(t)
	for life, want := range map[time.Duration]int{time.Hour: http.StatusOK, 0: http.StatusForbidden} {
		url, _, err := c.PresignPut(t.Context(), "files", "answer", life)
		must(t, err)
		req, err := http.NewRequest(http.MethodPut, url, strings.NewReader(life.String()))
		must(t, err)
		resp, err := sim.RoundTrip(req)
		must(t, err)
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("signed for %s: status %d", life, resp.StatusCode)
		}
	}
	if got, err := c.Get(t.Context(), "files", "answer", ""); string(got) != time.Hour.String() {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestAllVersionsAreListedAndDeleted(t *testing.T) {
	c, sim := open(t)
	do := func(op, key, body string) {
		err := sim.Do(awssim.Action{Service: "s3", Op: op, Params: map[string]any{"Bucket": "files", "Key": key, "Body": body}})
		must(t, err)
	}
	do("PutBucketVersioning", "", "<V><Status>Enabled</Status></V>")
	for i := range 1050 {
		do("PutObject", fmt.Sprint(i/7), "x")
	}
	do("DeleteObject", "0", "")
	n := 0
	must(t, c.Versions(t.Context(), "files", "", func(page []s3.Version) error {
		n += len(page)
		return c.DeleteVersions(t.Context(), "files", page)
	}))
	if n != 1051 {
		t.Errorf("listed %d versions and markers", n)
	}
	do("DeleteBucket", "", "")
}

func TestKeysThatXMLCannotHoldAreListedAndDeleted(t *testing.T) {
	c, sim := open(t)
	keys := []string{"a+b c%20", "bell\a", "bell\uFFFD"}
	for _, key := range keys {
		must(t, c.Put(t.Context(), "files", key, strings.NewReader("x"), nil))
	}
	var listed []string
	must(t, c.Versions(t.Context(), "files", "", func(page []s3.Version) error {
		for _, v := range page {
			listed = append(listed, v.Key)
		}
		return c.DeleteVersions(t.Context(), "files", page)
	}))
	if !slices.Equal(listed, keys) {
		t.Errorf("listed %q, want %q", listed, keys)
	}
	providertest.Stranger(t, sim, "s3", "DeleteBucket", map[string]any{"Bucket": "files"})
}
