package awssim

import (
	"maps"
	"net/http"
	"strings"
)

// jsonWire is awsJson, version 1.1 by default. A header has the service's prefix and the operation.
type jsonWire struct{ service, prefix, version string }

const (
	eventsTarget       = "AWSEvents."
	cloudControlTarget = "CloudApiService."
)

func (j jsonWire) contentType() string {
	if j.version != "" {
		return "application/x-amz-json-" + j.version
	}
	return "application/x-amz-json-1.1"
}

func (j jsonWire) decode(r *http.Request, body []byte) (operation, map[string]any, *failure) {
	name, ok := strings.CutPrefix(r.Header.Get("X-Amz-Target"), j.prefix)
	op, known := services[j.service].operations[name]
	if !ok || !known || r.Method != http.MethodPost {
		return operation{}, nil, &failure{Code: "UnknownOperationException", Status: http.StatusBadRequest}
	}
	params, err := decodeObject(body)
	if err != nil {
		return op, nil, reject("SerializationException", "The request body is not a JSON object.")
	}
	return op, params, nil
}

func (j jsonWire) encode(_ operation, out any, requestID string) answer {
	a := answer{status: http.StatusOK, header: jsonHeader(j.contentType(), requestID)}
	if out != nil {
		a.body = mustJSON(out)
	}
	return a
}

func (j jsonWire) encodeFailure(f *failure, requestID string) answer {
	body := map[string]string{"__type": f.Code, "message": f.Message}
	maps.Copy(body, f.Fields)
	return answer{status: f.Status, header: jsonHeader(j.contentType(), requestID), body: mustJSON(body)}
}

func jsonHeader(contentType, requestID string) map[string]string {
	return map[string]string{"Content-Type": contentType, "X-Amzn-Requestid": requestID}
}
