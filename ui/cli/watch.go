package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

var watchCommand = spec{
	use:     "watch [FILE|STACK]",
	aliases: []string{"sync"},
	short:   "Deploy again whenever the sources change",
	long: `Deploys as "deploy --no-refresh" does, now and after each change of the
template, its nested templates, its local code or its settings. For a CDK app it
watches the files that "watch" in cdk.json lists, and runs the app again. With
"build" in reclaim.yaml, it watches that file's folder, and builds again. It
keeps watching after an error. Ctrl-C ends it.

It asks for confirmation once, unless the stack is throwaway or you pass --yes.
It creates and updates resources, and removes superseded revisions. Other
deletes and replacements need "reclaim deploy", even if reclaim.yaml approves
them.` + appHelp,
	example: `  reclaim watch template.yaml --stack orders-dev
  reclaim watch 'Dev/*' --throwaway 'Dev-*'`,
	flags: templateFlags + runFlags + "context exclusively transform only ignore-cloudformation throwaway resume no-wait timeout",
	flagHelp: flagHelp{
		"yes":    "do not ask whether to deploy each change",
		"events": "write the events of all deploys to `FILE` as NDJSON",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).watch,
}

// quietFor is long enough for an editor to save all its files, and short enough that nobody waits for it.
const quietFor = 200 * time.Millisecond

// watching is the state of "reclaim watch".
type watching struct {
	files   *filewatch.Watcher
	unasked []record.StackID // planned stacks that still need the user's consent
	allowed []record.StackID
	refusal error // ends the watching

	rounds  int                        // of planning and deploying that have ended
	outputs map[string][]record.Output // by stack: those that were printed last
}

// hasDeployed reports whether the first plan has been shown. Later ones say only what a save has changed. w may be nil.
func (w *watching) hasDeployed() bool { return w != nil && w.rounds > 0 }

// knows reports whether the outputs of a stack are as after its last deploy, and remembers them.
func (w *watching) knows(stack string, outputs []record.Output) bool {
	same := slices.EqualFunc(w.outputs[stack], outputs, func(a, b record.Output) bool { return a.Name == b.Name && value.Equal(a.Value, b.Value) })
	w.outputs[stack] = outputs
	return same
}

func (s *session) watch(ctx context.Context) error {
	if s.json {
		return errors.New("watch has no single result for --json to print. Use --events FILE")
	}
	files, err := filewatch.New(filewatch.Options{Quiet: quietFor, Ignore: s.isNoSource,
		Failed: func(err error) { fmt.Fprintf(s.notes, "reclaim: warning: changes may go unnoticed: %v\n", err) }})
	if err != nil {
		return err
	}
	defer files.Close()
	s.watching = &watching{files: files, outputs: map[string][]record.Output{}}
	s.app.Selector.Reading = files.Add
	s.app.Asked.NoRefresh = true
	for {
		err := s.deploySources(ctx)
		if s.watching.refusal != nil {
			s.rep = reply{text: s.rep.text}
			return s.watching.refusal
		}
		if files.Empty() || s.interrupt.Code() != 0 {
			s.rep.codes = append(s.rep.codes, s.interrupt.Code())
			return err
		}
		// The next deploy opens the store anew, like a new command, and so sees what a team has done meanwhile.
		s.endDeploy(errors.Join(err, s.app.Close()))
		changed, err := s.app.Selector.NextEdit(ctx, files.Next)
		if err != nil { // only a signal ends the wait, and that is how watching ends well
			return nil
		}
		s.note("changed: %s", workspace.ShortList(lists.Map(changed, s.shortPath)))
	}
}

// deploySources is one deploy.
func (s *session) deploySources(ctx context.Context) error {
	s.app.ReloadProject()
	err := s.change(ctx, command.Watch)
	if err != nil || s.watching.refusal != nil {
		return err
	}
	return s.askToWatch(ctx) // a deploy without changes has not asked yet, and later nobody may be looking
}

// endDeploy prints how a deploy has ended, and forgets it.
func (s *session) endDeploy(err error) {
	s.fail(err)
	ending := "up to date"
	restless := slices.DeleteFunc(s.app.Selector.RestlessFiles(), s.isNoSource)
	switch {
	case s.rep.exitCode() != deploy.ExitDone:
		ending = "NOT up to date"
	case len(restless) > 0:
		ending = "perhaps NOT up to date"
	}
	_ = s.print() // the output keeps its first error for the end
	if len(restless) > 0 {
		s.app.Tell(words.BuildKeepsChanging.With(workspace.ShortList(lists.Map(restless, s.shortPath))))
	}
	s.rep = reply{}
	s.names = nil
	s.watching.rounds++
	s.note("%s at %s. Watching for changes; Ctrl-C ends it", ending, s.Clock.Now().Format(time.TimeOnly))
}

// isNoSource adds the files that this process's output is redirected to.
func (s *session) isNoSource(path string) bool {
	info, err := os.Stat(path)
	isOutput := func(stream io.Writer) bool {
		file, isFile := stream.(*os.File)
		if !isFile || err != nil {
			return false
		}
		own, statErr := file.Stat()
		return statErr == nil && os.SameFile(info, own)
	}
	return isOutput(s.Stdout) || isOutput(s.Stderr) || prepare.IsNoSource(path)
}

func (s *session) shortPath(path string) string {
	wd, err := s.Getwd()
	if relative, relErr := filepath.Rel(wd, path); err == nil && relErr == nil && filepath.IsLocal(relative) {
		return relative
	}
	return path
}

// consider notes the stacks that are about to be deployed.
func (w *watching) consider(p *runner.Proposal) error {
	if w.files.Empty() {
		w.refusal = prepare.ErrNoSources
	}
	for _, part := range p.Parts {
		stack := part.Plan.Stack
		known := slices.Contains(w.allowed, stack) || slices.Contains(w.unasked, stack)
		if !known && !part.Plan.Basis.Throwaway {
			w.unasked = append(w.unasked, stack)
		}
	}
	return w.refusal
}

// askToWatch asks once for the stacks that have no consent yet. It is for a name in an account and region, so an edit
// that leads to another stack asks again (S70).
func (s *session) askToWatch(ctx context.Context) error {
	w := s.watching
	if len(w.unasked) == 0 {
		return nil
	}
	for _, stack := range w.unasked {
		w.refusal = s.checkUnattended(s.opt.Yes, stack.Scope, "")
		if w.refusal != nil {
			return w.refusal
		}
	}
	if !s.opt.Yes {
		stacks := strings.Join(lists.Map(w.unasked, record.StackID.String), ", ")
		question := "Deploy " + stacks + " now and after every change, without asking again? Only superseded revisions are deleted or replaced."
		yes, err := s.confirm(ctx, question, "yes")
		if err == nil && !yes {
			err = runner.ErrNotApproved
		}
		w.refusal = err
	}
	w.allowed = append(w.allowed, w.unasked...)
	w.unasked = nil
	return w.refusal
}

// consentToWatch takes the place of the questions about a plan.
func (s *session) consentToWatch(ctx context.Context, scope resource.Scope) error {
	if err := s.askToWatch(ctx); err != nil {
		return err
	}
	s.watching.refusal = s.checkUnattended(true, scope, "") // also for a throwaway stack
	return s.watching.refusal
}
