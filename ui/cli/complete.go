package cli

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
)

// A completion collects the words for a shell. It changes nothing and ignores errors.
type completion struct {
	*session
	ctx       context.Context
	root      *cobra.Command
	typed     string
	words     []string
	directive cobra.ShellCompDirective
}

// flagPlaceholders say what completes each flag.
var flagPlaceholders = map[string]string{
	"stack": "STACK", "throwaway": "STACK", "take-lock": "LOCK", "decide": "ID", "plan": "DEPLOY|FILE", "type": "TYPE",
	"only": "CHANGE", "take-over": "CHANGE", "keep-drift": "CHANGE", "undo-drift": "CHANGE",
	"allow-delete": "CHANGE", "allow-replace": "CHANGE", "allow-data-loss": "CHANGE", "allow-probably-yours": "CHANGE",
	"allow-unguarded": "CHANGE",
	"move":            "detected|none", "on-failure": "stop|rollback", "format": "mermaid|dot", "theme": "auto|dark|light|none|FILE",
	"status": strings.Join(orphanStatuses(), "|"),
}

func (s *session) completeFlags(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if placeholder := flagPlaceholders[f.Name]; placeholder != "" {
			_ = c.RegisterFlagCompletionFunc(f.Name, s.complete(placeholder)) // fails only if it already has one
		}
	})
}

func (s *session) completeArgs(sp spec) cobra.CompletionFunc {
	return func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		_, usage, _ := strings.Cut(sp.use, " ")
		placeholders := strings.Fields(cmp.Or(sp.completes, usage))
		i := len(args)
		if sp.anyArgs {
			i = min(i, len(placeholders)-1)
		}
		return s.complete(strings.Trim(at(placeholders, i), "[]"))(c, args, typed)
	}
}

// complete takes a placeholder of a usage line, with | between its alternatives.
func (s *session) complete(placeholder string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		s.app.Notify = nil // the shell would show it in the middle of the line
		s.app.Offline = true
		s.args = args
		c := &completion{session: s, ctx: cmd.Context(), root: cmd.Root(), typed: typed, directive: cobra.ShellCompDirectiveNoFileComp}
		for kind := range strings.SplitSeq(strings.Replace(placeholder, "FILE|STACK", "FILE|CONFIGURED", 1), "|") {
			c.addAll(kind)
		}
		slices.Sort(c.words)
		sameWord := func(x, y string) bool { return strings.Split(x, "\t")[0] == strings.Split(y, "\t")[0] }
		return slices.CompactFunc(c.words, sameWord), c.directive
	}
}

// add skips words that need quoting, since a shell could run them.
func (c *completion) add(word, description string) {
	if command.Quote(word) == word && strings.HasPrefix(word, c.typed) {
		c.words = append(c.words, strings.TrimSuffix(word+"\t"+clean.Clean(description), "\t"))
	}
}

// addResource offers a resource's name, or its logical ID once only that fits what is typed.
func (c *completion) addResource(table *names.Table, id, description string) {
	if name := table.Typed(id); strings.HasPrefix(name, c.typed) {
		id = name
	}
	c.add(id, description)
}

// addAll offers what a placeholder stands for.
func (c *completion) addAll(kind string) {
	switch kind {
	case strings.ToLower(kind): // it is a word that stands for itself
		c.add(kind, "")
	case "FILE", "FOLDER", "URL", "DESTINATION":
		c.directive = cobra.ShellCompDirectiveDefault
	case "TYPE":
		c.addTypes()
	case "COMMAND...":
		parent, _, _ := c.root.Find(c.args)
		c.words = subcommands(parent)
	case "CONFIGURED":
		if file, _ := c.app.Project(); len(c.args) == 0 && len(file.Stacks) == 0 {
			c.addAll("STACK")
		} else if len(c.args) == 0 {
			for name, listed := range file.Stacks {
				c.add(name, listed.Template)
			}
		}
	default:
		ids, _ := c.app.StackIDs(c.ctx)
		if id, err := c.app.FindStack(c.ctx, c.arg(0)); err == nil {
			ids = []record.StackID{id}
		}
		for _, id := range ids {
			c.addFromStack(kind, id)
		}
		if kind == "STACK" {
			c.addStages()
		}
	}
}

func (c *completion) addStages() {
	places, _ := c.app.Places(c.ctx)
	for _, place := range places {
		if place.Stage != "" {
			c.add(place.Stage, "stage")
		}
	}
}

func (c *completion) addFromStack(kind string, id record.StackID) {
	switch of := " of " + id.String(); kind {
	case "STACK":
		c.add(c.app.ShortName(c.ctx, id), id.Scope.String())
	case "LOCK":
		if lock, _ := c.app.Lock(c.ctx, id); lock != nil {
			c.add(lock.RunID, lock.Verb+of)
		}
	case "RUN":
		h, _ := c.app.StackInfo.History(c.ctx, id)
		for _, run := range h.Runs {
			c.add(run.ID, run.Verb+of)
		}
	case "OUTPUT":
		if outputs, err := c.app.StackInfo.Outputs(c.ctx, id); err == nil {
			for _, o := range outputs.Run.Outputs {
				c.add(o.Name, "")
			}
		}
	case "ID":
		state, _ := c.app.State(c.ctx, id)
		table := state.Names()
		for _, r := range state.Records {
			c.addResource(table, r.ID, r.Type+of)
		}
		for _, bad := range state.Unreadable {
			c.add(bad.ID, "cannot be read")
		}
		for _, tombstone := range state.Tombstones {
			c.addResource(table, tombstone.ID, "note: "+words.WhyDropped(tombstone.Why))
		}
	case "FINGERPRINT", "DEPLOY":
		if p, _ := c.app.StackInfo.LastPlan(c.ctx, id); p != nil && (kind != "DEPLOY" || p.Verb == plan.VerbDeploy) {
			c.add(words.Short(p.Fingerprint), string(p.Verb)+of+", "+words.Stamp(p.MadeAt))
		}
	case "CHANGE":
		p, _ := c.app.StackInfo.CurrentPlan(c.ctx, id)
		p = cmp.Or(p, &plan.Plan{})
		table := p.Names()
		for _, it := range p.Items {
			if it.CanRun() {
				c.addResource(table, it.ID, string(it.Action)+" "+it.Type)
			}
		}
	}
}

// maxTypeCompletions is the most types to offer. Above that, the services are offered first.
const maxTypeCompletions = 60

func (c *completion) addTypes() {
	var services []string
	for _, name := range c.Types.Names() {
		if strings.HasPrefix(strings.ToLower(name), strings.ToLower(c.typed)) {
			c.words = append(c.words, name)
			services = append(services, name[:strings.LastIndex(name, "::")+2])
		}
	}
	services = slices.Compact(services)
	if len(c.words) > maxTypeCompletions && len(services) > 1 {
		c.words = services
		c.directive |= cobra.ShellCompDirectiveNoSpace
	}
}
