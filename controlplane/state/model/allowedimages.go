package model

// AllowedImages restricts which public or shared images an account can use.
type AllowedImages struct {
	State    string           // enabled or audit-mode; empty means disabled
	Criteria []ImageCriterion // an image must match at least one criterion
}

// ImageCriterion matches an image that meets all of its conditions. An empty list matches every image.
type ImageCriterion struct {
	Providers []string // account IDs, or Amazon's owner aliases, which own no images in Mica
	Names     []string // patterns with the wildcards * and ?
	// MaxAge and MaxDeprecated limit the days since the image was created and deprecated. -1 means no limit.
	MaxAge, MaxDeprecated int64
}
