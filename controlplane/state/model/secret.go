package model

import "time"

// Secret is a secret of Secrets Manager. Its values are rows of SecretVersion.
type Secret struct {
	// ID is the ARN, which ends in the name, a hyphen and six random characters.
	ID string
	Owned
	Name        string
	Description string
	// Key is the KMS key of new versions as the user named it: an ID, an alias or an ARN. Empty is the default key.
	Key string
	// Policy is the resource policy, with users and roles bound to their IDs. It may be empty.
	Policy string
	// Stages maps each staging label, such as AWSCURRENT, to the Version that has it.
	Stages map[string]string
	// Edit is the last move of a staging label, which every new value causes too.
	Edit Edit `since:"24,optional"`
	Tags Tags

	Created time.Time
	Changed time.Time
	// Deleted is the start of the recovery window, and Purge is its end. Both are zero unless deletion is scheduled.
	Deleted time.Time
	Purge   time.Time
}

// SecretVersion is one value of a secret. The value never changes.
type SecretVersion struct {
	// Secret is the secret's ARN.
	Secret string
	// Version is the client token of the request that stored the value.
	Version string
	// Ciphertext is the value, encrypted by package envelope. It names its KMS key.
	Ciphertext []byte
	// Binary is set for a SecretBinary, and clear for a SecretString.
	Binary  bool
	Created time.Time
}
