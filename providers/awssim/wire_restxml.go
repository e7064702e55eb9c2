package awssim

import (
	"cmp"
	"maps"
	"net/http"
)

// reply is a response in REST-XML: a document, or a body as it is.
type reply struct {
	status int // 0: 200
	header map[string]string
	root   string // of the document
	body   tree
	raw    []byte
}

// xmlWire is Route 53's REST XML. It merges the members of path, query and body.
type xmlWire struct {
	service, namespace string
	routes             []restRoute
}

func (x xmlWire) decode(r *http.Request, body []byte) (operation, map[string]any, *failure) {
	op, members, f := restWire{x.service, x.routes}.route(r)
	if f != nil || len(body) == 0 {
		return op, members, f
	}
	sent, err := readXML(body)
	if err != nil {
		f = reject("InvalidInput", "The XML you provided is not well-formed or did not validate against our published schema")
	}
	return op, merged(sent, members), f
}

func (x xmlWire) encode(o operation, out any, requestID string) answer {
	return encodeReply(out, x.namespace, requestID)
}

func encodeReply(out any, namespace, requestID string) answer {
	r, _ := out.(reply)
	a := answer{status: http.StatusOK, header: queryHeader(requestID), body: r.raw}
	a.status = cmp.Or(r.status, a.status)
	if r.root != "" {
		a.body = document(r.root, namespace, r.body)
	}
	maps.Copy(a.header, r.header)
	return a
}

func (x xmlWire) encodeFailure(f *failure, requestID string) answer {
	body := document("ErrorResponse", x.namespace,
		tree{"Error": tree{"Type": "Sender", "Code": f.Code, "Message": f.Message}, "RequestId": requestID})
	if f.Code == "InvalidChangeBatch" { // Route 53 has a document of its own for this one
		body = document(f.Code, x.namespace, tree{"Messages": tree{"Message": f.Message}, "RequestId": requestID})
	}
	return answer{status: f.Status, header: queryHeader(requestID), body: body}
}
