package model

// AllowedImages restricts an account to some of the images that are public, or shared with it.
type AllowedImages struct {
	State    string           // enabled or audit-mode; empty is disabled
	Criteria []ImageCriterion // an image has to meet one
}

// ImageCriterion is met by an image that meets all of its parts. An empty list is met by all.
type ImageCriterion struct {
	Providers []string // ids of accounts, or Amazon's aliases, which own nothing here
	Names     []string // with * and ?
	// At most so many days since it was made, and since it was deprecated; -1 is no bound.
	MaxAge, MaxDeprecated int64
}
