import{a}from"/console/part-NSOZZXXB.js";import"/console/part-C7X3KMZ2.js";import"/console/part-WM4OR3WK.js";export{a as Ceph};
