package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/enginetest/network"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
)

// cdkLife is the life of a CDK assembly, whose copy is the life's source folder.
type cdkLife struct {
	*life
	stacks []*assembly.Stack // those that are not refused
	assets []asset.Asset
	trap   trap
}

func isAssembly(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "manifest.json"))
	return err == nil
}

// assemblies finds the assemblies in and below a folder.
func assemblies(dir string) (found []string, err error) {
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return err
		}
		if _, err := assembly.Read(path); err == nil {
			found = append(found, path)
			return fs.SkipDir
		}
		return nil
	})
	return found, err
}

func (l *cdkLife) live(ctx context.Context) error {
	srv, err := network.Start(l.at.url, l.trap.carry)
	if err != nil {
		return err
	}
	defer srv.Close()
	l.at.via = srv.URL
	l.stack = "@" + l.at.account + "/" + region
	if l.at.sim != nil {
		l.at.sim.HandleCustomResources(l.trap.handle)
	}
	err = l.steps(ctx, step{"refusal", l.refusal})
	if err != nil || len(l.stacks) == 0 {
		return err
	}
	err = l.steps(ctx,
		step{"bootstrap", l.bootstrap},
		l.restrict(l.args("policy")),
		step{"plan", l.plan},
		l.deploy(inUpload, inCreate),
		step{"update of one asset", l.updateAsset},
		step{"destroy", l.destroy},
	)
	for _, at := range []moment{inInvoke, inAnswer} { // each needs a custom resource that does not exist yet
		if err == nil && l.kill && l.trap.count(invokes) > 0 {
			err = l.steps(ctx, l.deploy(at), step{"destroy", l.destroy})
		}
	}
	return errors.Join(err, l.trap.requestedTwice())
}

func (l *cdkLife) args(verb string, more ...string) []string {
	return slices.Concat([]string{verb, sourceDir}, assembly.Paths(l.stacks), more)
}

// refusal checks that a faulty assembly is refused by name and that nothing is sent. The life goes on with the sound stacks.
func (l *cdkLife) refusal(ctx context.Context) error {
	all, err := assembly.Read(filepath.Join(l.dir, sourceDir))
	if err != nil {
		return err
	}
	if refused, ok := errors.AsType[*assembly.RefusedError](all.Check(all.Stacks...)); ok {
		a, err := l.reclaim(ctx, l.args("deploy", l.consent()...)...)
		if err != nil || len(a.Problems) != len(refused.Reasons) || l.trap.count("") > 0 {
			return errors.Join(err, fmt.Errorf("the deploy was not refused for: %w", refused))
		}
		for _, p := range a.Problems {
			l.notes = append(l.notes, "refused: "+p.Message)
		}
	}
	all.Missing = nil
	for _, s := range all.Stacks {
		if all.Check(all.WithDependencies([]*assembly.Stack{s})...) == nil {
			l.stacks = append(l.stacks, s)
		}
	}
	// The copy lacks no context any more, and its destroy deletes everything.
	return l.rewrite(func(text string) string {
		text = strings.ReplaceAll(text, `"missing":`, `"ignored":`)
		return kept.ReplaceAllString(text, "${1}Delete")
	})
}

// rewrite edits every JSON file of the copy.
func (l *cdkLife) rewrite(edit func(string) string) error {
	return filepath.WalkDir(filepath.Join(l.dir, sourceDir), func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || filepath.Ext(path) != ".json" {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(path, []byte(edit(string(text))), 0o644)
	})
}

// bootstrap creates only the buckets that assets need.
func (l *cdkLife) bootstrap(ctx context.Context) error {
	for _, s := range l.stacks {
		for _, a := range s.Assets {
			if a.Image != nil {
				return fmt.Errorf("%s is an image, and these clouds have no registry", a.Name)
			}
			a = a.In(resource.Scope{Account: l.at.account, Region: region})
			l.assets = append(l.assets, a)
			if slices.Contains(l.shared, a.Store) {
				continue
			}
			l.shared = append(l.shared, a.Store)
			if err := l.at.createBucket(ctx, a.Store); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *cdkLife) plan(ctx context.Context) error {
	a, err := l.must(ctx, l.args("plan"))
	if err != nil {
		return err
	}
	types := map[string]bool{}
	for _, stack := range a.Result.Stacks {
		for _, it := range stack.Result.Items {
			types[it.Type] = true
			l.resources++
		}
	}
	l.types = len(types)
	if l.trap.count("") > 0 {
		return errors.New("the plan changed something")
	}
	return nil
}

// deploy is killed at each of the moments that occur, and resumed until a plan shows no changes.
func (l *cdkLife) deploy(kills ...moment) step {
	return step{
		fmt.Sprint("deploy with kills in ", kills),
		func(ctx context.Context) error {
			args := l.args("deploy", append(l.consent(), "--resume")...)
			for _, at := range kills {
				nothingToUpload := at == inUpload && len(l.assets) == 0
				if !l.kill || nothingToUpload {
					continue
				}
				err := l.trap.spring(at, func() (*command, error) { return l.start(ctx, args...) })
				if err != nil {
					return err
				}
				l.killed = strings.TrimPrefix(l.killed+", "+string(at), ", ")
			}
			if _, err := l.must(ctx, args); err != nil {
				return err
			}
			_, err := l.must(ctx, l.args("plan", "--detailed-exitcode"))
			return err
		},
	}
}

// updateAsset changes a function's code as the CDK would. That must take one upload, one update of the asset list, and one
// call for each function with this code.
func (l *cdkLife) updateAsset(ctx context.Context) error {
	for _, a := range l.assets {
		functions := 0
		err := l.rewrite(func(text string) string {
			functions += functionsWith(text, a.Key)
			return text
		})
		if err != nil {
			return err
		}
		if functions == 0 || !a.Zip || !strings.HasPrefix(a.Path, l.dir) {
			continue
		}
		calls := l.trap.count("")
		updates := l.trap.count(codeUpdates)
		if err := l.changeAsset(a); err != nil {
			return err
		}
		err = l.deploy().do(ctx)
		calls = l.trap.count("") - calls
		updates = l.trap.count(codeUpdates) - updates
		if err == nil && (updates != functions || calls != updates+2) {
			return fmt.Errorf("%d calls with %d code updates, for %d functions", calls, updates, functions)
		}
		l.notes = append(l.notes, fmt.Sprintf("one changed asset: 1 upload, 1 asset list, %d code update(s), no other call", updates))
		return err
	}
	return nil
}

// changeAsset adds a file to an asset and gives it a new key.
func (l *cdkLife) changeAsset(a asset.Asset) error {
	if err := os.WriteFile(filepath.Join(a.Path, "changed"), nil, 0o644); err != nil {
		return err
	}
	return l.rewrite(func(text string) string {
		return strings.ReplaceAll(text, a.Key, "changed-"+a.Key)
	})
}

// functionsWith counts the functions of a template whose code has this key.
func functionsWith(template, key string) (n int) {
	var t struct {
		Resources map[string]struct {
			Properties struct{ Code struct{ S3Key any } }
		}
	}
	_ = json.Unmarshal([]byte(template), &t) // other files have no functions
	for _, r := range t.Resources {
		if r.Properties.Code.S3Key == key {
			n++
		}
	}
	return n
}

// destroy allows the loss of every resource's data.
func (l *cdkLife) destroy(ctx context.Context) error {
	a, err := l.must(ctx, l.args("plan"))
	if err != nil {
		return err
	}
	args := l.args("destroy", append(l.consent(), "--allow-delete", "*", "--ignore-protection")...)
	for i, stack := range a.Result.Stacks {
		for _, it := range stack.Result.Items {
			id := l.stacks[i].Path + ":" + it.ID
			args = append(args, "--allow-data-loss", id, "--allow-probably-yours", id)
		}
	}
	_, err = l.must(ctx, args)
	return err
}
