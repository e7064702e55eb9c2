package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// S59
func TestMissingTagsNeitherDisownNorDuplicateAnImport(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.createStack("Orders: "+retainedDatabase, "Jobs: "+plainQueue)
		w.deny("TagResources")
		w.importStack(0)
		w.Cloud.ClearFaults()
		w.declare("Jobs: " + plainQueue)
		w.deploy(0)
		w.wantSays(w.reclaim(0, "orphans", "--check", "--json"), words.OrphanUnproven)

		rebuilt := w.withStore("rebuilt")
		w.declare("Orders: "+retainedDatabase, "Jobs: "+plainQueue)
		rebuilt.rebuild()
		w.wantSays(rebuilt.deploy(4), words.RebuildUnproven)
		rebuilt.deploy(0, "--take-over=Orders="+w.only(databaseType).ID)
		rebuilt.wantNoChanges()
		w.wantIn(w.only(databaseType), "reclaim:store")
		w.wantSent("UpdateResource", 0)
	})
}

// S4
func TestLeftoverTagsDoNotLetAnOldStoreDeleteAnExportedResource(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		resource string
		others   int
	}{
		"by its ID":           {userPool, 1},
		"by its URL":          {plainQueue, 1},
		"beyond the response": {userPool, 100},
	} {
		t.Run(name, func(t *testing.T) {
			inTagWorld(t, func(w tagWorld) {
				var others []string
				for i := range c.others {
					others = append(others, fmt.Sprintf("Cluster%d: {Type: AWS::ECS::Cluster}", i))
				}
				w.declare(append(others, "Thing: "+c.resource)...)
				w.deploy(0)
				w.Must(os.CopyFS(filepath.Join(w.Dir, "old"), os.DirFS(filepath.Join(w.Dir, w.store))))
				w.deny("UntagResources", "UntagQueue")
				w.wantSays(w.approved(0, "export", "shop", "--to-cloudformation"), words.TagsNotRemoved)

				w.declare(others...)
				out := w.withStore("old").deploy(4, "--allow-delete=Thing", "--allow-data-loss=Thing")
				w.wantSays(out, words.CFNExportListed)
				w.wantSays(w.withStore("new").importStack(4), words.ImportOtherStore)
			})
		})
	}
}

func TestLeftoverTagsCheckLetsASecondCopyBeDestroyed(t *testing.T) {
	for name, denied := range map[string][]string{"readable": nil, "no stacks": {"DescribeStacks"}, "no resources": {"DescribeStackResources"}} {
		t.Run(name, func(t *testing.T) {
			inTagWorld(t, func(w tagWorld) {
				w.createStack("Jobs: " + plainQueue)
				original := w.only(queueType).ID
				w.deploy(0, "--ignore-cloudformation")
				w.deny(denied...)
				w.approved(0, "destroy", "shop", "--allow-delete=Jobs", "--allow-data-loss=Jobs")
				w.want("the remaining queue", w.only(queueType).ID, original)
			})
		})
	}
}

func retainedSecret(value string) string {
	return "Key: {Type: AWS::SecretsManager::Secret, DeletionPolicy: Retain, Properties: {Name: key, " + value + "}}"
}

// S85
func TestLostRecordOverwritesASecretOnlyAfterAnEdit(t *testing.T) {
	const literal, generated = "SecretString: placeholder-1", "GenerateSecretString: {PasswordLength: 20}"
	// Each function loses the secret's record, and returns the world and the flags for the next deploy.
	losses := map[string]func(w tagWorld) (tagWorld, []string){
		"rebuild": func(w tagWorld) (tagWorld, []string) {
			rebuilt := w.withStore("rebuilt")
			w.wantSays(rebuilt.rebuild(), words.RebuildAssumed)
			w.want("the secret is stored", strings.Contains(rebuilt.reclaim(0, "state", "export"), "placeholder"), "false")
			return rebuilt, nil
		},
		"retain": func(w tagWorld) (tagWorld, []string) {
			w.declare("Jobs: " + plainQueue)
			w.deploy(0)
			return w, []string{"--take-over=Key=" + w.only(secretType).ID}
		},
		"orphan": func(w tagWorld) (tagWorld, []string) {
			w.declare("Jobs: " + plainQueue)
			w.deploy(0)
			w.approved(0, "orphans", "resolve", "shop", "Key", "reclaim")
			return w, nil
		},
	}
	edits := map[string]struct {
		before, after string
		updates       int
	}{
		"same literal":     {literal, literal, 0},
		"same generator":   {generated, generated, 0},
		"edited literal":   {literal, "SecretString: placeholder-2", 1},
		"edited generator": {generated, "GenerateSecretString: {PasswordLength: 24}", 1},
		"new generator":    {literal, generated, 1},
	}
	for loss, lose := range losses {
		for name, edit := range edits {
			t.Run(loss+"/"+name, func(t *testing.T) {
				inTagWorld(t, func(w tagWorld) {
					w.declare(retainedSecret(edit.before), "Jobs: "+plainQueue)
					w.deploy(0)
					w.outside("GetSecretValue", members{"SecretId": "key"}) // The simulator generates a value at its first use.
					before := w.only(secretType).Model["SecretString"]
					w, flags := lose(w)
					w.declare(retainedSecret(edit.after), "Jobs: "+plainQueue)
					w.deploy(0, append(flags, "--allow-data-loss=Key")...)
					w.wantSent("UpdateResource", edit.updates)
					w.want("the value has stayed", w.only(secretType).Model["SecretString"] == before, fmt.Sprint(edit.updates == 0))
					w.wantNoChanges()
				})
			})
		}
	}
}

func TestLostRecordOfATakeOverSendsALiteralSecretButGeneratesNone(t *testing.T) {
	for value, want := range map[string]string{"GenerateSecretString: {}": "by-hand", "SecretString: declared": "declared"} {
		t.Run(want, func(t *testing.T) {
			inTagWorld(t, func(w tagWorld) {
				w.outside("CreateSecret", members{"Name": "key", "SecretString": "by-hand"})
				w.declare(retainedSecret(value))
				flags := []string{"--take-over=Key=" + w.only(secretType).ID}
				if want != "by-hand" {
					w.deploy(4, flags...)
					w.want("the value without an approval", w.only(secretType).Model["SecretString"], "by-hand")
					flags = append(flags, "--allow-data-loss=Key")
				}
				w.deploy(0, flags...)
				w.want("the value", w.only(secretType).Model["SecretString"], want)
				w.wantNoChanges()
			})
		})
	}
}
