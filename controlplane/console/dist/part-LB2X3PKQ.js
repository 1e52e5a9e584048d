import{a}from"/console/part-FYSYF2SF.js";import"/console/part-VFRGJ33O.js";import"/console/part-455H6OK2.js";export{a as Ceph};
