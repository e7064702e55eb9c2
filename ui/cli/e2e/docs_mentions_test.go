package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

var (
	flagInHelp        = regexp.MustCompile(`(?m)^(?:  (-\w), |      )(--[\w-]+)`)
	globalFlagsInHelp = regexp.MustCompile(`\nGlobal flags.*\n((?:  .*\n)+)`)
	flagName          = regexp.MustCompile(`^--?[a-z][a-z-]*`)
	commandWord       = regexp.MustCompile(`^[a-z][a-z-]*$`)
	sourcePath        = regexp.MustCompile(`^(\./)?(engine|providers|store|ui|testdata|\.ci)/[\w/.*-]+$`)
)

// flagsByCommand asks the program for its commands, such as "reclaim state check", and the flags of each.
var flagsByCommand = sync.OnceValues(func() (map[string][]string, error) {
	program, err := buildProgram()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "reclaim-man-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	if err := exec.Command(program, "man", "--dir", dir).Run(); err != nil {
		return nil, err
	}
	manuals, err := os.ReadDir(dir)
	flags := map[string][]string{}
	for _, manual := range manuals {
		command := strings.ReplaceAll(strings.TrimSuffix(manual.Name(), ".1"), "-", " ")
		help, err := exec.Command(program, strings.Fields(command + " --help")[1:]...).Output()
		if err != nil {
			return nil, fmt.Errorf("%s --help: %w", command, err)
		}
		for _, m := range flagInHelp.FindAllStringSubmatch(string(help), -1) {
			flags[command] = append(flags[command], m[1:]...)
		}
		if m := globalFlagsInHelp.FindStringSubmatch(string(help)); m != nil {
			flags[command] = append(flags[command], strings.Fields(m[1])...)
		}
	}
	return flags, err
})

// checkMention fails if inline code names a command, flag or source file that does not exist, or a build command that nothing runs.
func checkMention(code string) error {
	commands, err := flagsByCommand()
	code, _, _ = strings.Cut(code, " #")
	words := strings.Fields(code)
	switch {
	case err != nil || len(words) == 0:
		return err
	case words[0] == "reclaim":
		return checkCommand(commands, words[1:])
	case commands["reclaim "+words[0]] != nil:
		return checkCommand(commands, words)
	case strings.HasPrefix(code, "--"):
		return checkLoneFlag(commands, flagName.FindString(code))
	case slices.Contains([]string{"make", "go", "unzip"}, words[0]) && len(words) > 1:
		return checkRunsInCI(strings.Join(words, " "))
	}
	for _, word := range words {
		if found, _ := filepath.Glob(filepath.Join(checkout, strings.TrimSuffix(word, "..."))); sourcePath.MatchString(word) && found == nil {
			return fmt.Errorf("no file %s", word)
		}
	}
	return nil
}

// runElsewhere has the build commands that .ci does not spell out.
var runElsewhere = regexp.MustCompile(`^(` +
	`make publish-as \S+|go install( \S+@latest)?|` + // TestGoInstallWorksAfterPublishAs, in make test-dist
	`make (crash|emulators|scripts)|go test \./\.\.\.|` + // make test-full runs their tests
	`make (references|screens)|` + // make golden runs them
	`make hosts|` + // TestEveryServiceHasTheHostsOfMinistacksBotocore
	`make stacks CLOUD=aws \S+|` + // TestTheWayToARealAccountOnThisMachine
	`make (dist|test-dist|explore|fuzz|mutants|cdk-handlers)` + // too slow for CI
	`)$`)

// checkRunsInCI accepts `make check`, its parts, and the commands of .ci/tasks/commands.
func checkRunsInCI(command string) error {
	makefile, err := os.ReadFile(checkout + "/Makefile")
	if err != nil {
		return err
	}
	if words := strings.Fields(command); words[0] == "make" && !strings.Contains(string(makefile), "\n"+words[1]+":") {
		return errors.New("no such target")
	}
	stages, err := os.ReadFile(checkout + "/.ci/tasks/check")
	if err != nil {
		return err
	}
	isStage := regexp.MustCompile(`(?m)^\s*stage .* ` + regexp.QuoteMeta(command) + `$`).Match(stages)
	if isStage || command == "make check" {
		return nil
	}
	script, err := os.ReadFile(checkout + "/.ci/tasks/commands")
	if err == nil && !runElsewhere.MatchString(command) && !regexp.MustCompile(`(?m)^`+regexp.QuoteMeta(command)+`( |$)`).Match(script) {
		return errors.New("nothing runs it; add it to .ci/tasks/commands")
	}
	return err
}

func checkCommand(commands map[string][]string, words []string) error {
	command := "reclaim"
	for len(words) > 0 && commands[command+" "+words[0]] != nil {
		command, words = command+" "+words[0], words[1:]
	}
	for other := range commands {
		if len(words) > 0 && commandWord.MatchString(words[0]) && strings.HasPrefix(other, command+" ") {
			return fmt.Errorf("%s has no command %s", command, words[0])
		}
	}
	for _, word := range words {
		if flag := flagName.FindString(word); flag != "" && !slices.Contains(commands[command], flag) {
			return fmt.Errorf("%s has no flag %s", command, flag)
		}
	}
	return nil
}

// checkLoneFlag accepts any command's flag, and the spellings of other tools, which deploy takes but does not list.
func checkLoneFlag(commands map[string][]string, flag string) error {
	for _, flags := range commands {
		if slices.Contains(flags, flag) {
			return nil
		}
	}
	if exec.Command("reclaim", "deploy", flag, "A=1", "--help").Run() != nil {
		return errors.New("no such flag")
	}
	return nil
}

func TestAPageCannotMentionWhatDoesNotExist(t *testing.T) {
	t.Parallel()
	for right, wrong := range map[string]string{
		"reclaim app.yaml":         "reclaim fly",
		"reclaim state check":      "reclaim state fly",
		"reclaim deploy shop -y":   "reclaim status shop -y",
		"store restore --until=2h": "store move --until=2h",
		"--throwaway STACK":        "--throw STACK",
		"--auto-approve":           "--auto-deny",
		"make test":                "make tea",
		"make demo":                "make demo GO=other",
		"make check":               "go test ./engine",
		"./engine/...":             "./engine/fly",
	} {
		if err := checkMention(right); err != nil {
			t.Errorf("%s: %v", right, err)
		}
		if checkMention(wrong) == nil {
			t.Errorf("%s is accepted", wrong)
		}
	}
}
