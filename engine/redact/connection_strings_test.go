package redact

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func TestAConnectionStringWithAPasswordIsNeverPublic(t *testing.T) {
	const reference = "{{resolve:secretsmanager:db:SecretString:password}}"
	for text, isHidden := range map[string]bool{
		"postgres://shop:hunter2@db/shop":               true,
		"redis://:hunter2@cache:6379":                   true,
		"postgres://shop:hun/ter2@db":                   true,
		"postgres://shop:@hunter2@db":                   true,
		"smtp://ann@example.com:hunter2@mail":           true,
		"postgres://prod:hunter2@db":                    true,
		"postgres://" + reference + ":hunter2@db":       true,
		"pg://a:" + reference + "@db,pg://a:hunter2@db": true,
		"https://api/v1?api_key=hunter2":                true,
		"https://api/v1?page=1&token=hunter2":           true,
		"https://proxy?to=https://api?token=hunter2":    true,
		"Server=db;PWD=hunter2;":                        true,
		"Server=db;Password='hunter2'":                  true,
		"password=hunter2 host=db":                      true,
		"host=db password=hunter2 dbname=shop":          true,
		"host=db password='hunter2 x'":                  true,
		"cache:6379,password=hunter2,ssl=true":          true,
		"dsn 'Pwd=hunter2'":                             true,
		"Server=db; Password = hunter2;":                true,
		"shop:hunter2@tcp(db:3306)/shop":                true,
		"shop:hun:t@er2@unix(/run/db)/shop":             true,
		"jdbc:oracle:thin:shop/hunter2@db:1521/shop":    true,

		"https://db:5432/shop?sslmode=require":              false,
		"ssh://git@example.com:22/shop":                     false,
		"postgres://shop:@db":                               false,
		"https://api/v1?token=&page=1":                      false,
		"postgres://" + reference + ":" + reference + "@db": false,
		"Server=db;Password='" + reference + "';":           false,
		"Server=db;Password={{resolve:secretsmanager:":      false,
		"postgres://shop:prod@db":                           false, // prod is a private parameter
		"https://api/v1?token=prod":                         false,
		"host=db dbname=shop":                               false,
		"host=db password='' dbname=shop":                   false,
		"Server=db; Password = ;":                           false,
		"if password==typed":                                false,
		"use_password=true":                                 false,
		"shop@tcp(db:3306)/shop":                            false,
		"jdbc:oracle:thin:@//db:1521/shop":                  false,
		"cache,password=" + reference + ",ssl=true":         false,
		"shop:" + reference + "@tcp(db)/shop":               false,
		"jdbc:oracle:thin:shop/" + reference + "@db":        false,
	} {
		p := shopPlan()
		p.Disclosure.Words = slices.Collect(wordsOf(text))
		p.Items = []plan.Item{{Fields: []diff.Field{{Desired: value.Of(text)}}}}
		m := New(nil)
		shown := Apply(m, p).Items[0].Fields[0].Desired.Reveal()
		quoted := m.Text("cannot use " + text)
		if (shown == Hidden) != isHidden || (quoted == "cannot use "+Hidden) != isHidden {
			t.Errorf("%s shows as %q, and in an error as %q", text, shown, quoted)
		}
	}
}
