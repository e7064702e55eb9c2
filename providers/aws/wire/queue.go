package wire

import "reclaim/engine/model/value"

// MessageCounts returns the attributes that count a queue's available, delayed and received messages.
func MessageCounts() []string {
	return []string{"ApproximateNumberOfMessages", "ApproximateNumberOfMessagesDelayed", "ApproximateNumberOfMessagesNotVisible"}
}

// Messages adds up the MessageCounts among a queue's attributes.
func Messages(attributes value.Map) (sum int64) {
	for _, name := range MessageCounts() {
		n, _ := attributes[name].Int()
		sum += n
	}
	return sum
}
