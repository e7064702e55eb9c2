//go:build long

package operator

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/providers/awssim"
)

// A picture has the cloud's objects at one moment, by their physical IDs.
type picture map[string]object

type object struct {
	madeBy   int    // the request that made it, which tells it from an earlier object of the same name; 0 for a stranger
	settings string // all that a deploy can change
	hasData  bool

	// Of a table.
	is      purpose
	marked  bool // it has the row
	backups bool

	user *user // of a topic that uses something
}

// A purpose is what a table is for. A new key makes a new purpose, since the operator then means the rows to go.
type purpose struct {
	number int
	key    string
}

type user struct {
	number int
	weak   bool
	wants  purpose
	has    string // a physical ID
}

func pictureOf(cloud *awssim.Server) picture {
	state := cloud.State()
	p := picture{}
	for _, t := range state.Tables {
		if t.DeletedTill.IsZero() {
			p[t.Name] = object{
				madeBy:   t.MadeBy,
				settings: encode(tree{"tags": t.Tags, "backups": t.PITRDays}),
				hasData:  true,
				is:       purpose{numberIn(t.Name), t.Keys[0].AttributeName},
				marked:   len(t.Items) > 0,
				backups:  t.PITRDays > 0,
			}
		}
	}
	for _, g := range state.LogGroups {
		p[g.Name] = object{madeBy: g.MadeBy, settings: encode(tree{"tags": g.Tags, "retention": g.RetentionInDays})}
	}
	for _, f := range state.Functions {
		p[f.Name] = object{madeBy: f.MadeBy, settings: encode(tree{"tags": f.Tags, "code": f.CodeSha256, "config": f.FunctionConfig})}
	}
	for _, r := range state.Roles {
		p[r.Name] = object{madeBy: r.MadeBy, settings: encode(r.Tags)}
	}
	for _, r := range state.Resources {
		if r.Type == "AWS::CloudFormation::Stack" {
			continue
		}
		hasData := r.Type == "AWS::SecretsManager::Secret" || r.Type == "AWS::SQS::Queue"
		p[r.ID] = object{madeBy: r.MadeBy, settings: encode(r.Model), hasData: hasData, user: userOf(r)}
	}
	return p
}

// userOf reads what displayName has written, or returns nil.
func userOf(r *awssim.Resource) *user {
	text, _ := r.Model["DisplayName"].(string)
	var u user
	var setting int
	_, err := fmt.Sscanf(text, userFormat, &u.number, &setting, &u.weak, &u.wants.number, &u.wants.key, &u.has)
	if err != nil {
		return nil
	}
	return &u
}

func (p picture) ids() []string { return slices.Sorted(maps.Keys(p)) }

// keeps reports whether an object of an earlier picture is still there.
func (p picture) keeps(earlier picture, id string) bool {
	now, exists := p[id]
	was, existed := earlier[id]
	return exists && existed && now.madeBy == was.madeBy
}

// markUsedTables does what the app does: it writes a row into each table that has a user.
func (p picture) markUsedTables(cloud *awssim.Server) {
	for _, o := range p {
		if o.user == nil {
			continue
		}
		used := p[o.user.has]
		if used.is.key == "" || used.marked {
			continue
		}
		row := tree{used.is.key: tree{"S": "marked"}}
		check(cloud.Do(awssim.Action{Op: "PutItem", Params: tree{"TableName": o.user.has, "Item": row}}))
		used.marked = true
		p[o.user.has] = used
	}
}

// deletion returns the call that deletes a table or a topic by hand.
func deletion(id string) awssim.Action {
	if strings.HasPrefix(id, "arn:aws:sns:") {
		return awssim.Action{Op: "DeleteTopic", Params: tree{"TopicArn": id}}
	}
	return awssim.Action{Op: "DeleteTable", Params: tree{"TableName": id}}
}

// usedBy returns the objects that a user has. While it is renamed without a move, it may be there twice.
func (p picture) usedBy(number int) (ids []string) {
	for _, o := range p {
		if o.user != nil && o.user.number == number {
			ids = append(ids, o.user.has)
		}
	}
	return ids
}

// uses reports whether an object has a user.
func (p picture) uses(id string) bool {
	for _, o := range p {
		if o.user != nil && o.user.has == id {
			return true
		}
	}
	return false
}
