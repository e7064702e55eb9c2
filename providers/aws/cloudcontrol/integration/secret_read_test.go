package integration

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/providertest"
)

const secretARN = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:login-AbCdEf"

// readWith reads a type from a server that describes a secret with some members, and refuses Cloud Control's read.
func readWith(t *testing.T, typ, members, refusal string) (*resource.Observation, error) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".DescribeSecret") {
			io.WriteString(w, `{"ARN": "`+secretARN+`", "Name": "login"`+members+`}`)
			return
		}
		w.WriteHeader(http.StatusBadRequest)
		io.WriteString(w, refusal)
	}))
	t.Cleanup(server.Close)
	schema, _ := cloudcontrol.Schema(typ)
	p := cloudcontrol.Provider(providertest.OpenAt(t, server.URL), schema)
	return p.Read(t.Context(), resource.Key{"Id": secretARN})
}

func TestASecretIsReadAsItsHandlerShowsIt(t *testing.T) {
	o, err := readWith(t, "AWS::SecretsManager::Secret", `, "LastAccessedDate": 1,
		"Tags": [{"Key": "aws:cloudformation:stack-name", "Value": "shop"}, {"Key": "team", "Value": "a"}],
		"ReplicationStatus": [{"Region": "us-east-1", "KmsKeyId": "alias/aws/secretsmanager", "Status": "InSync"}]`, "")
	if err != nil {
		t.Fatal(err)
	}
	want, err := value.ParseJSON([]byte(`{"Name": "login", "Tags": [{"Key": "team", "Value": "a"}],
		"ReplicaRegions": [{"Region": "us-east-1", "KmsKeyId": "alias/aws/secretsmanager"}]}`))
	if err != nil || !value.Equal(value.OfMap(o.Params), want) || len(o.ReservedTags) > 0 {
		t.Errorf("the read has %v and the reserved tags %v: %v", o.Params, o.ReservedTags, err)
	}
}

func TestASecretThatAwaitsItsDeletionIsGone(t *testing.T) {
	for _, typ := range []string{"AWS::SecretsManager::Secret", "AWS::SecretsManager::SecretTargetAttachment"} {
		_, err := readWith(t, typ, `, "DeletedDate": 1800000000`, `{"__type": "AccessDeniedException"}`)
		if !resource.Is(err, resource.NotFound) {
			t.Errorf("%s: %v", typ, err)
		}
	}
}

func TestOnlyADenialMakesAnAttachmentWriteOnly(t *testing.T) {
	for refusal, isDenial := range map[string]bool{
		`{"__type": "AccessDeniedException"}`: true,
		`{"__type": "GeneralServiceException", "Message": "User: x is not authorized to perform: secretsmanager:GetSecretValue"}`: true,
		`{"__type": "ResourceNotFoundException"}`: false,
		`{"__type": "InvalidRequestException"}`:   false,
	} {
		o, err := readWith(t, "AWS::SecretsManager::SecretTargetAttachment", "", refusal)
		isWriteOnly := err == nil && o.Gaps["TargetId"].Kind == resource.GapWriteOnly
		if isWriteOnly != isDenial {
			t.Errorf("after %s, the read returns %+v, %v", refusal, o, err)
		}
	}
}
