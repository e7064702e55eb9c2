package project

import "testing"

func TestARepositoryHasOneNameAndNoCredential(t *testing.T) {
	for address, want := range map[string]string{
		"https://example.com/acme/shop.git":                   "shop",
		"https://example.com/fork/Shop/":                      "shop",
		"git@example.com:acme/shop.git":                       "shop",
		"example.com:shop":                                    "shop",
		"ssh://git@example.com:2222/acme/shop/.git":           "shop",
		"codecommit::eu-west-1://work@shop":                   "shop",
		"/srv/git/shop.git":                                   "shop",
		"https://ci:hunter2@example.com/acme/shop.git":        "shop",
		"https://ci:hun/ter@2@example.com/acme/shop.git":      "shop",
		"https://example.com/acme/shop.git?token=hun/ter2":    "shop",
		"https://example.com/acme/shop.git;token=hunter2#a/b": "shop",
		"https://hunter2@example.com":                         "",
		"https://ci:hun/ter2@example.com":                     "",
		"https://example.com/shop?token=a@b/hunter2":          "",
		"https://example.com/shop&token=hunter2":              "",
		"ext::helper --token hun/ter2":                        "",
	} {
		if got := nameInAddress(address); got != want {
			t.Errorf("%s: got %q, want %q", address, got, want)
		}
	}
}
