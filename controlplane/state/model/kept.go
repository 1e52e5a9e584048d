package model

// TagKeptAt is on a volume that a rollback to the kept disks has detached. Its value is the time of that rollback.
const TagKeptAt = "mica:kept-at"
