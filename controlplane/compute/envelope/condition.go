package envelope

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const symmetric = "SYMMETRIC_DEFAULT"

// ConditionKeys returns the IAM condition keys that describe a key in an operation, such as "Decrypt".
func ConditionKeys(r store.Reader, k *model.KMSKey, operation string) map[string][]string {
	keys := map[string][]string{
		"kms:KeySpec": {symmetric}, "kms:KeyUsage": {"ENCRYPT_DECRYPT"}, "kms:KeyOrigin": {"AWS_KMS"}, "kms:MultiRegion": {"false"},
		"kms:CustomerMasterKeySpec": {symmetric}, "kms:CustomerMasterKeyUsage": {"ENCRYPT_DECRYPT"}, // deprecated names
	}
	switch operation {
	case "Encrypt", "Decrypt", "ReEncryptFrom", "ReEncryptTo", "GenerateDataKey", "GenerateDataKeyWithoutPlaintext":
		keys["kms:EncryptionAlgorithm"] = []string{symmetric}
	}
	for a := range store.KMSAliasesByKey.All(r, k.ID) {
		keys["kms:ResourceAliases"] = append(keys["kms:ResourceAliases"], a.Name)
	}
	return keys
}
