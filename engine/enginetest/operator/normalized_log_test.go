//go:build long

package operator

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// drawnByChance matches what differs between two plays of one story.
var drawnByChance = regexp.MustCompile(strings.Join([]string{
	`\be-[0-9a-f]{8}\b`, // a run
	`\(request [^)]*\)`,
	`\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b`, // the end of a CloudFormation stack's ID
	`secret:secret-[\w-]+`,
	`-[0-9a-f]{8}(-\w{6})?\b`,       // the end of a generated name
	`\b[0-9a-f]{8}([0-9a-f]{4})?\b`, // a plan
}, "|"))

// pin writes the log of a story to a file of its own. What is drawn by chance gets a number, in the order of its first mention.
func pin(t *testing.T, seed uint64, log string) {
	numbers := map[string]int{}
	neutral := drawnByChance.ReplaceAllStringFunc(log, func(drawn string) string {
		if numbers[drawn] == 0 {
			numbers[drawn] = len(numbers) + 1
		}
		return fmt.Sprintf("<%d>", numbers[drawn])
	})
	err := os.MkdirAll(*pinFolder, 0o700)
	if err == nil {
		err = os.WriteFile(filepath.Join(*pinFolder, fmt.Sprint(seed)), []byte(neutral), 0o600)
	}
	if err != nil {
		t.Error(err)
	}
}
