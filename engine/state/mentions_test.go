package state

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

func TestMentions(t *testing.T) {
	const (
		queueARN = "arn:aws:sqs:eu-west-1:123456789012:orders"
		tableARN = "arn:aws:dynamodb:eu-west-1:123456789012:table/orders"
	)
	queue := &record.Record{
		Physical: "https://sqs.eu-west-1.amazonaws.com/123456789012/orders",
		Params:   value.Map{"QueueName": value.Of("orders")},
		Output:   value.Map{"Arn": value.Of(queueARN), "QueueName": value.Of("orders")},
	}
	table := &record.Record{Physical: "orders", Output: value.Map{"Arn": value.Of(tableARN), "Status": value.Of("ACTIVE")}}
	api := &record.Record{Physical: "a1b2c3"}
	for _, c := range []struct {
		object *record.Record
		text   string
		want   bool
	}{
		{queue, queueARN, true},
		{queue, queueARN + "-2," + queueARN, true},
		{queue, `{"target":"` + queueARN + `"}`, true},
		{queue, `{"url":"https:\/\/sqs.eu-west-1.amazonaws.com\/123456789012\/orders"}`, true},
		{queue, queueARN + "-2", false},
		{queue, queueARN + ".fifo", false},
		{table, "orders", true},
		{table, tableARN + "/index/*", true},
		{table, `{"archive": "orders-old", "table": "orders"}`, true},
		{table, "export TABLE=orders", true},
		{table, "export --table orders --all", true},
		{table, "table/orders", true},
		{table, "Ships orders", false},
		{table, "GET /orders", false},
		{table, "orders.handler", false},
		{table, "https://example.com/orders", false},
		{table, `{"orders": 3}`, false},
		{table, queueARN, false},
		{table, "ACTIVE", false},
		{api, "arn:aws:execute-api:eu-west-1:123456789012:a1b2c3/*", true},
		{api, "https://a1b2c3.execute-api.eu-west-1.amazonaws.com", true},
		{&record.Record{}, "orders", false},
	} {
		if got := Mentions(value.ListOf(value.Of(c.text)), c.object); got != c.want {
			t.Errorf("Mentions(%q, %q) = %v, want %v", c.text, c.object.Physical, got, c.want)
		}
	}
}
