package awssim

import "encoding/json"

// UnmarshalJSON also reads a stream from a state file of version 0.5, which kept its handlers' messages in "lines". That
// version gave each message the time of the stream's last event.
func (st *LogStream) UnmarshalJSON(raw []byte) error {
	type members LogStream // without this method
	stored := struct {
		*members
		Lines []string `json:"lines"`
	}{members: (*members)(st)}
	if err := json.Unmarshal(raw, &stored); err != nil {
		return err
	}
	for _, line := range stored.Lines {
		st.Log = append(st.Log, LogEvent{At: st.LastEvent, IngestedAt: st.IngestedAt, Message: line})
	}
	return nil
}
