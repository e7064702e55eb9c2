package tui

import "testing"

func TestTheConfirmationDoesNotDenyAReplacedRevision(t *testing.T) {
	const denial = "Nothing is deleted or replaced."
	layer := func(archive string) string {
		return "Layer: {Type: AWS::Lambda::LayerVersion, Properties: {LayerName: rules, " +
			"Content: {S3Bucket: code, S3Key: " + archive + "}}}"
	}
	inWorld(t, func(w *world) {
		w.write("shop.yaml", layer("1.zip"))
		w.open("shop.yaml").press("D").sees(denial).press("Y").finish()
		w.write("shop.yaml", layer("2.zip"))
		w.open("shop.yaml").press("D").sees("Go back", "+- Layer").seesNo(denial)
	})
}
