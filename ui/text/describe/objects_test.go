package describe

import "testing"

func TestOnlyTheAppsOwnObjectsGoByTheirConstructs(t *testing.T) {
	own := objectNames{"data-receipts59c0-9f30": {"Receipts", "123456789012"}, "Data-OrdersA9B6-4570": {"Orders", "123456789012"}}
	const foreign = "arn:aws:dynamodb:eu-west-1:999999999999:table/Data-OrdersA9B6-4570"
	for text, want := range map[string]string{
		"+ s3:* on arn:aws:s3:::data-receipts59c0-9f30/*, more":                      "+ s3:* on Receipts/*, more",
		"arn:aws:dynamodb:eu-west-1:123456789012:table/Data-OrdersA9B6-4570/index/*": "Orders/index/*",
		"on …table/Data-OrdersA9B6-4570":                                             "on Orders",
		"arn:aws:s3:::data-receipts59c0-9f30-copy":                                   "arn:aws:s3:::data-receipts59c0-9f30-copy",
		foreign: foreign,
	} {
		if got := own.in(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
