package workspace

import "testing"

// S32
func TestAStoreIsNamedWithoutItsOptionsOrAPassword(t *testing.T) {
	for location, want := range map[string]string{
		"/shop/.reclaim":                      "/shop/.reclaim",
		"s3://team/shop":                      "s3://team/shop",
		"s3://team/shop?region=eu-west-1":     "s3://team/shop",
		"s3://team/shop@2":                    "s3://team/shop@2",
		"s3://KEY:secret@team/shop":           "s3://team/shop",
		"s3://KEY:se/cr@t@team/shop?region=x": "s3://team/shop",
	} {
		if got := StoreName(location); got != want {
			t.Errorf("%s is named %s, want %s", location, got, want)
		}
	}
}
