import{a}from"/console/part-DOH36FSJ.js";import"/console/part-PFQR6M44.js";import"/console/part-NXHZDE46.js";import"/console/part-EUKGVQRT.js";export{a as Ceph};
