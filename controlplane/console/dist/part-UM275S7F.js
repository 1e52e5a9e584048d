import{a}from"/console/part-2FKLYLZV.js";import"/console/part-B64FNIPS.js";import"/console/part-YH6YLQ6Y.js";import"/console/part-42LIOZUC.js";import"/console/part-2TK4QZSD.js";export{a as Ceph};
