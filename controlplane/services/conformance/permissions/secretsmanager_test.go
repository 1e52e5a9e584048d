package permissions

import (
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
)

func init() {
	fixtures["secretsmanager"] = func(w *world) {
		do[sm.CreateSecretResponse](w, "secretsmanager:CreateSecret",
			&sm.CreateSecretRequest{Name: new("db"), Tags: []*sm.Tag{{Key: new("team"), Value: new("a")}}})
		w.set(map[string]string{"SecretId": "db", "KmsKeyId": w.key})
	}
}
