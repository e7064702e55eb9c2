package awssim

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

const secretType = "AWS::SecretsManager::Secret"

func secretOperations() []operation {
	return []operation{
		{"CreateSecret", []string{"Name"}, (*Server).createSecret},
		{"GetSecretValue", []string{"SecretId"}, on((*Server).secret, (*Server).getSecretValue)},
		{"DescribeSecret", []string{"SecretId"}, on((*Server).secret, (*Server).describeSecret)},
	}
}

func (s *Server) createSecret(c *call) (any, *failure) {
	name := c.need("Name", newShape(1, 512, `[A-Za-z0-9/_+=.@-]+`))
	if f := c.violations(); f != nil {
		return nil, f
	}
	model := map[string]any{"Name": name}
	if value := c.params["SecretString"]; value != nil {
		model["SecretString"] = value
	}
	if tags, ok := c.params["Tags"]; ok {
		model["Tags"] = tags
	}
	r, f := s.createModel(c, secretType, model, reject("ResourceExistsException", "The operation failed because the secret %s already exists.", name))
	if f != nil {
		return nil, f
	}
	return map[string]any{"ARN": r.ID, "Name": name, "VersionId": secretVersion(r)}, nil
}

// secretSuffixLength is the length of the random end of a secret's ARN, with its hyphen.
const secretSuffixLength = 7

// isSecretNamed reports whether id is the secret's name, its ARN, or its ARN without the random end.
func isSecretNamed(r *Resource, id string) bool {
	if r.ID == id || models.Text(r.Model, "Name") == id {
		return true
	}
	end := len(r.ID) - secretSuffixLength
	return end > 0 && r.ID[:end] == id
}

// secret finds the secret that a call names. A generated value is made on its first use.
func (s *Server) secret(c *call) (*Resource, *failure) {
	id := c.need("SecretId", newShape(1, 2048, `.+`))
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := find(slices.Concat(s.resources(c, secretType), s.databaseSecrets(c)), func(r *Resource) bool {
		return c.sees(r.Birth) && isSecretNamed(r, id)
	})
	if r == nil {
		return nil, noResource("Secrets Manager can't find the specified secret.")
	}
	if r.Model["SecretString"] == nil && r.Model["GenerateSecretString"] != nil {
		r.Model["SecretString"] = generated(r.Model["GenerateSecretString"])
	}
	return r, nil
}

// databaseSecrets returns the secrets that RDS manages for its databases. They are derived from the databases and not
// stored, so that each secret disappears with its database.
func (s *Server) databaseSecrets(c *call) (secrets []*Resource) {
	for _, db := range slices.Concat(s.resources(c, "AWS::RDS::DBCluster"), s.resources(c, "AWS::RDS::DBInstance")) {
		arn := models.Text(db.Model, "MasterUserSecret/SecretArn")
		_, name, _ := strings.Cut(arn, ":secret:")
		if len(name) <= secretSuffixLength {
			continue
		}
		password := sha256.Sum256([]byte(arn))
		login := map[string]any{"username": db.Model["MasterUsername"], "password": hex.EncodeToString(password[:14])}
		model := map[string]any{"Name": name[:len(name)-secretSuffixLength], "SecretString": string(mustJSON(login))}
		secrets = append(secrets, &Resource{Birth: db.Birth, ID: arn, Model: model})
	}
	return secrets
}

// keepNewestValue lets an update's value take the place of the old one, which may have been given in the other form.
// A secret has one current value, and an edit of GenerateSecretString generates a new one.
func (s *Server) keepNewestValue(c *call, model map[string]any) *failure {
	old := s.resource(c, secretType, models.Text(model, "Id"))
	switch {
	case old == nil:
	case models.Text(model, "SecretString") != models.Text(old.Model, "SecretString"):
		delete(model, "GenerateSecretString")
	case models.Text(model, "GenerateSecretString") != models.Text(old.Model, "GenerateSecretString"):
		delete(model, "SecretString")
	}
	return nil
}

// secretVersion changes with the value, whichever call has changed that.
func secretVersion(r *Resource) string {
	sum := sha256.Sum256([]byte(r.ID + models.Text(r.Model, "SecretString")))
	return hex.EncodeToString(sum[:16])
}

// replicationStatus describes a secret's replicas. A replica without its own key shows the default key.
func replicationStatus(r *Resource) (statuses []any) {
	replicas, _ := r.Model["ReplicaRegions"].([]any)
	for _, replica := range replicas {
		statuses = append(statuses, merged(map[string]any{"KmsKeyId": "alias/aws/secretsmanager", "Status": "InSync"}, asObject(replica)))
	}
	return statuses
}

func (s *Server) describeSecret(_ *call, r *Resource) (any, *failure) {
	out := map[string]any{"ARN": r.ID, "CreatedDate": seconds(r.CreatedAt)}
	for _, name := range []string{"Name", "Description", "KmsKeyId", "Tags", "Type"} {
		if v := r.Model[name]; v != nil {
			out[name] = v
		}
	}
	if replicas := replicationStatus(r); len(replicas) > 0 {
		out["ReplicationStatus"] = replicas
	}
	if r.Model["SecretString"] != nil {
		out["VersionIdsToStages"] = map[string][]string{secretVersion(r): {"AWSCURRENT"}}
	}
	return out, nil
}

func (s *Server) getSecretValue(_ *call, r *Resource) (any, *failure) {
	value, ok := r.Model["SecretString"].(string)
	if !ok {
		return nil, noResource("Secrets Manager can't find the specified secret value for staging label: AWSCURRENT")
	}
	return map[string]any{
		"ARN":           r.ID,
		"Name":          r.Model["Name"],
		"SecretString":  value,
		"VersionStages": []string{"AWSCURRENT"},
		"VersionId":     secretVersion(r),
		"CreatedDate":   seconds(r.CreatedAt),
	}, nil
}

// generated returns a password, inside the secret's template if it has one.
func generated(wanted any) string {
	w, _ := wanted.(map[string]any)
	password := randomID("abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789", max(number(w["PasswordLength"]), 32))
	key := models.Text(w, "GenerateStringKey")
	if key == "" {
		return password
	}
	fields := map[string]any{}
	json.Unmarshal([]byte(models.Text(w, "SecretStringTemplate")), &fields) //nolint:errcheck // one that is no object has no fields
	fields[key] = password
	return string(mustJSON(fields))
}
